// The command lines of the commands that work on a node's files.
#include "tool/usage/usage.hpp"

namespace hauberk::tool {

void describe(CLI::App& command, history_request& log) {
  command.footer(
      "Shows which positions the history file of a node has, who was a member last, and whether the file\n"
      "can be read to its end. If it cannot, the command ends with 3. The node may be running.\n"
      "A file with 'lost' in its name has messages that the group went on without. Read those of MariaDB\n"
      "with: hauberk log FILE --binlog | mariadb-binlog --verbose -\n"
      "What was rolled back is left out, and what the file has no end of is marked.\n"
      "Example: hauberk log /var/lib/db1/hauberk.history\n");
  command.add_option("FILE", log.file, "the file: gcache.name in the folder gcache.dir")->required();
  add_text(command, "--key-file", log.key_file, "FILE",
           "the key of an encrypted file: gcache.encryption_key_file");
  auto* json = command.add_flag("--json", log.json, "one JSON object");
  auto* messages =
      command.add_flag("--messages", log.messages, "print each message in a line, after its position");
  auto* commands = command.add_flag("--commands", log.commands, "the same for the commands of a service")
                       ->excludes(json, messages);
  command.add_flag("--binlog", log.binlog, "write MariaDB's transactions as a binary log")
      ->excludes(json, messages->excludes(json), commands);
}

void describe(CLI::App& command, position_request& position) {
  command.footer(
      "Prints how far the data of a stopped node go, its history file included. If you have to force a\n"
      "group, do so at the node with the highest era, and among those the highest position. Of a node\n"
      "with era 0 compare only the position. Leave out nodes that have missed a force or a restore.\n"
      "Example: hauberk position --config /etc/mysql/my.cnf\n");
  add_node_options(command, position);
  add_text(command, "--recovered", position.recovered, "UUID:POSITION",
           "what mariadbd --wsrep-recover prints, or a program has saved");
  command.add_flag("--json", position.json, "one JSON object");
}

void describe(CLI::App& command, backup_request& backup) {
  command.footer(
      "Run it on the machine of a member, as a user who may write to its node.state_dir. The backup has\n"
      "every command that was answered before. It replaces an earlier one only when it is whole.\n"
      "Example: hauberk backup /var/backups/counter.snapshot --config counter.cnf\n");
  command.add_option("FILE", backup.file, "the backup")->required();
  add_node_options(command, backup);
  command.add_flag("--check", backup.only_checks, "only verify an existing backup; this needs no options");
  add_text(command, "--key-file", backup.key_file, "FILE", "the key of an encrypted backup");
  command.add_flag("--json", backup.json, "one JSON object");
}

}  // namespace hauberk::tool
