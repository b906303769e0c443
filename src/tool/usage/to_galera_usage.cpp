#include "tool/usage/to_galera_usage.hpp"

namespace hauberk::tool {

CLI::App* add_to_galera(CLI::App& tool, to_galera_request& request) {
  CLI::App* const command =
      tool.add_subcommand("to-galera", "print the configuration with which a server goes back to Galera");
  command->footer(
      "Prints lines that override those of the server's configuration. Put them into a file that it reads\n"
      "last, such as /etc/mysql/mariadb.conf.d/zzz-galera.cnf. They keep TLS, and their comments say what "
      "is\n"
      "lost. For an arbitrator's file it prints the settings of garbd. Run it at each member. It changes\n"
      "nothing.\n"
      "Example: hauberk to-galera --config /etc/mysql/my.cnf\n");
  command->add_option("--config", request.config_file, "the server's my.cnf, or the arbitrator's file")
      ->type_name("FILE")
      ->required();
  command
      ->add_option("--address", request.address,
                   "where the other servers reach this one; default: from the configuration, or the routes")
      ->type_name("HOST");
  command->add_option("--provider", request.provider, "Galera's library; default: the one that is installed")
      ->type_name("FILE");
  return command;
}

}  // namespace hauberk::tool
