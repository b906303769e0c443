// What is remembered of the last loads of the certificate files.
#include "engine/certificates/certificate_files.hpp"

#include <gtest/gtest.h>

namespace hauberk::engine {
namespace {

TEST(FileRecord, TellsOfEachTroubleOnce) {
  file_record files;
  files.note_loaded("first");
  EXPECT_FALSE(files.is_owed());
  EXPECT_TRUE(files.note_failed("not valid before 12:00:08 (it is 12:00:00 here)", true));
  EXPECT_TRUE(files.is_owed());
  EXPECT_EQ(files.look(), "first") << "what is in force was loaded then";
  EXPECT_FALSE(files.note_failed("not valid before 12:00:08 (it is 12:00:05 here)", false))
      << "a clock goes on";
  EXPECT_TRUE(files.note_failed("not valid before 12:00:08 (it is 12:00:06 here)", true)) << "somebody asked";
  EXPECT_TRUE(files.note_failed("expired", false));
  files.note_loaded("second");
  EXPECT_FALSE(files.is_owed());
  EXPECT_EQ(files.look(), "second");
  EXPECT_TRUE(files.note_failed("expired", false));
}

}  // namespace
}  // namespace hauberk::engine
