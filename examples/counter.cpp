// A durable counter. Type a number to add it, or an empty line to read it.   counter 'OPTION=VALUE; …'
#include <hauberk/service.hpp>

#include <iostream>

struct counter : hauberk::state_machine {
  unsigned long long value = 0;

  std::string apply(std::string_view command) override {
    return std::to_string(value += std::strtoull(std::string(command).c_str(), nullptr, 10));
  }
  void snapshot(std::ostream& to) const override { to << value; }
  void restore(std::istream& from) override { from >> value; }
};

int main(int count, char** arguments) {
  const auto options = hauberk::config::parse(count == 2 ? arguments[1] : "");
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 2;
  }

  counter state;
  auto service = hauberk::service::start(*options, state);
  if (!service) {
    std::cerr << service.error().text << '\n';
    return 1;
  }

  for (std::string line; std::getline(std::cin, line);) {
    if (!line.empty()) {
      const auto sum = service->submit(line);
      std::cout << (sum ? *sum : sum.error().text) << std::endl;
    } else if (const auto read = service->read([&] { std::cout << state.value << std::endl; }); !read) {
      std::cout << read.error().text << std::endl;
    }
  }
}
