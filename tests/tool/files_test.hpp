// For tests that write option files into a folder of their own.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "support/certificates.hpp"

namespace hauberk::test {

class files_test : public testing::Test {
 protected:
  /// Returns the path.
  std::string write(const std::string& name, const std::string& text) {
    std::string path = folder_ / name;
    std::filesystem::create_directories(std::filesystem::path(path).parent_path());
    std::ofstream(path) << text;
    return path;
  }

  temp_dir folder_;
};

}  // namespace hauberk::test
