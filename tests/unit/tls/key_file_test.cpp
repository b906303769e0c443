// Key files as people make them.
#include "tls/files/key_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>

namespace hauberk::tls {
namespace {

result<key_file> key_file_with(const std::string& content, mode_t mode = 0600) {
  const std::string path = ::testing::TempDir() + "hauberk-key-" + std::to_string(::getpid());
  std::ofstream(path, std::ios::binary) << content;
  ::chmod(path.c_str(), mode);
  auto read = read_key_file(path);
  ::unlink(path.c_str());
  return read;
}

TEST(KeyFile, HasTheSameKeyInEachNotation) {
  const auto raw = key_file_with(
      "\xfb\xff\xfe"
      "0123456789abcdef");
  ASSERT_TRUE(raw) << raw.error().text;
  EXPECT_EQ(raw->warning, "");
  for (const char* text :
       {"fbfffe30313233343536373839616263646566", "FBFFFE30313233343536373839616263646566\r\n",
        "\xEF\xBB\xBF fbfffe303132333435\n36373839616263646566 \n\n", "+//+MDEyMzQ1Njc4OWFiY2RlZg==\n",
        "+//+MDEyMzQ1\r\nNjc4OWFiY2RlZg==\r\n", "-__-MDEyMzQ1Njc4OWFiY2RlZg"}) {
    const auto read = key_file_with(text);
    ASSERT_TRUE(read) << text << read.error().text;
    EXPECT_TRUE(read->key.bytes == raw->key.bytes) << text;
  }
  EXPECT_FALSE(key_file_with("fbfffe30313233343536373839616263646567")->key.bytes == raw->key.bytes);
}

TEST(KeyFile, IsRefusedWithTheCause) {
  for (const auto& [content, cause] : std::initializer_list<std::pair<std::string, const char*>>{
           {"", "empty"},
           {"\r\n", "empty"},
           {"0123456789abcdef\n", "has 8 bytes"},
           {"\x01\x02\x03", "has 3 bytes"},
           {std::string(63, 'a'), "odd number of hex digits (63)"},
           {"correct horse battery staple\n", "a password is no key"},
           {"1;" + std::string(64, 'a') + "\n", "file_key_management"},
           {"-----BEGIN PRIVATE KEY-----\n", "PEM"}}) {
    const auto read = key_file_with(content);
    ASSERT_FALSE(read) << content;
    EXPECT_THAT(read.error().text, ::testing::HasSubstr(cause));
  }
  EXPECT_THAT(read_key_file("/").error().text, ::testing::HasSubstr("the file with the key"));
}

TEST(KeyFile, ThatOthersCanReadIsWorthAWarning) {
  EXPECT_THAT(key_file_with(std::string(64, 'a'), 0640)->warning, ::testing::HasSubstr("mode 0640"));
}

}  // namespace
}  // namespace hauberk::tls
