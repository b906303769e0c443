// The command line of `hauberk certs` and its subcommands.
#include "authority/ledger.hpp"
#include "tool/usage/usage.hpp"

namespace hauberk::tool {

void describe(CLI::App& command, certs_request& certs) {
  command.footer(
      "Writes ca.pem and ca-key.pem, and for each node NAME.pem and NAME-key.pem. Keys are EC P-256,\n"
      "unless --key says otherwise, and have mode 0600. Certificates have the names as SAN, both extended\n"
      "key usages and random serials. Files are written whole or not at all. Only renew, revoke and\n"
      "rotate-ca replace files. ca-index.txt lists what was issued and revoked, in the format of openssl\n"
      "ca.\n"
      "Example: hauberk certs --ca --node db1,10.0.0.1 db2 db3 --dir certs\n");
  command.add_flag("--ca", certs.ca, "make a certificate authority");
  command.add_option("--ca-name", certs.ca_name,
                     "its common name (default hauberk-ca; rotate-ca numbers new ones)");
  command
      .add_option("--node", certs.nodes,
                  "make certificates for these nodes: NAME or NAME,OTHER-NAME,ADDRESS,URI")
      ->type_name("NAME...");
  command.add_option("--dir", certs.folder, "the folder of all these files")->capture_default_str();
  command
      .add_option("--days", certs.days,
                  "how long they are valid (default 3650 for an authority, 825 for a node)")
      ->check(CLI::Range(1, 365000));
  add_text(command, "--ca-password-file", certs.password_file, "FILE",
           "file whose first line is the passphrase that encrypts the authority's key (AES-256)");
  command.add_option("--key", certs.key, "kind of new keys: p256 (default), p384 or rsa (3072 bits)")
      ->check(CLI::IsMember({"p256", "p384", "rsa"}));

  CLI::App* const renew =
      command.add_subcommand("renew", "replace keys and certificates by new ones with the same names");
  renew->footer(
      "The old certificate stays valid until it expires or is revoked. Example:\n"
      "  hauberk certs renew db1 --dir certs\n");
  renew->add_option("NAME", certs.targets, "the nodes");
  renew->add_flag("--all", certs.all, "all nodes in the folder, except those that are revoked");
  renew->add_flag("--keep-key", certs.keeps_key, "make a new certificate for the old key");

  CLI::App* const revoke =
      command.add_subcommand("revoke", "put certificates on the revocation list crl.pem");
  revoke->add_option(
      "WHAT", certs.targets,
      "a node's NAME (all its certificates), a certificate's FILE, or serial:HEX; none = renew "
      "the list before it expires");
  revoke->footer(
      "Each authority in the folder signs its own list, and crl.pem has all of them. Give the file to one\n"
      "member as socket.ssl_crl: within seconds the revoked nodes lose all their links. For web clients,\n"
      "give it to hauberk monitor as --tls-crl. Example:\n"
      "  hauberk certs revoke db2 --reason keyCompromise --dir certs\n");
  const std::vector<std::string> reasons(std::begin(tls::revocation_reasons),
                                         std::end(tls::revocation_reasons));
  revoke->add_option("--reason", certs.reason, "why, for those who read the list")
      ->check(CLI::IsMember(reasons));
  revoke->add_option("--crl-days", certs.crl_days, "when the next list is due")
      ->check(CLI::Range(1, 36500))
      ->capture_default_str();

  CLI::App* const rotate =
      command.add_subcommand("rotate-ca", "replace the authority by a new one without an outage");
  rotate->footer(
      "begin   makes ca-next.pem, and ca-bundle.pem with both: give the bundle to all nodes\n"
      "switch  the new authority becomes ca.pem and signs from now on: renew all nodes\n"
      "end     ca-bundle.pem has only the new one: give the bundle to all nodes\n"
      "Each step says what to do before the next. To finish a step that was interrupted, repeat it.\n");
  rotate->add_option("STEP", certs.step, "begin, switch or end")
      ->required()
      ->check(CLI::IsMember({"begin", "switch", "end"}));

  CLI::App* const show = command.add_subcommand("show", "show certificates and revocation lists");
  show->footer(
      "Also says which are revoked (by the lists shown), and which share a serial. Keys are not shown.\n");
  show->add_option("FILE", certs.targets, "PEM files; none = all of the folder");
  show->add_flag("--json", certs.json, "one JSON object per certificate and list");
  for (auto* one : {renew, revoke, rotate, show})
    one->fallthrough()->callback([&certs, one] { certs.action = one->get_name(); });
  command.require_subcommand(0, 1);
}

}  // namespace hauberk::tool
