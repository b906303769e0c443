// The command line of `hauberk certs` and its subcommands.
#include "authority/ledger.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/usage/usage.hpp"

namespace hauberk::tool {

void describe(CLI::App& command, certs_command& certs) {
  certs_request& where = certs.where;
  command.footer(
      "Writes ca.pem and ca-key.pem, and for each node NAME.pem and NAME-key.pem. Keys are EC P-256,\n"
      "unless --key says otherwise, and have mode 0600. Certificates have the names as SAN, both extended\n"
      "key usages and random serials. Files are written whole or not at all. Only renew, revoke and\n"
      "rotate-ca replace files. ca-index.txt lists what was issued and revoked, in the format of openssl\n"
      "ca.\n"
      "Example: hauberk certs --ca --node db1,10.0.0.1 db2 db3 --dir certs\n");
  command.add_flag("--ca", where.ca, "make a certificate authority");
  command.add_option("--ca-name", where.ca_name,
                     "its common name (default hauberk-ca; rotate-ca numbers new ones)");
  command
      .add_option("--node", where.nodes,
                  "make certificates for these nodes: NAME or NAME,OTHER-NAME,ADDRESS,URI")
      ->type_name("NAME...");
  command.add_option("--dir", where.folder, "the folder of all these files")->capture_default_str();
  command
      .add_option("--days", where.days,
                  "how long they are valid (default 3650 for an authority, 825 for a node)")
      ->check(CLI::Range(1, 365000));
  add_text(command, "--ca-password-file", where.password_file, "FILE",
           "file whose first line is the passphrase that encrypts the authority's key (AES-256)");
  command.add_option("--key", where.key, "kind of new keys: p256 (default), p384 or rsa (3072 bits)")
      ->check(CLI::IsMember({"p256", "p384", "rsa"}));

  certs.renew =
      command.add_subcommand("renew", "replace keys and certificates by new ones with the same names");
  certs.renew->footer(
      "The old certificate stays valid until it expires or is revoked. Example:\n"
      "  hauberk certs renew db1 --dir certs\n");
  certs.renew->add_option("NAME", certs.renewal.nodes, "the nodes");
  certs.renew->add_flag("--all", certs.renewal.all, "all nodes in the folder, except those that are revoked");
  certs.renew->add_flag("--keep-key", certs.renewal.keeps_key, "make a new certificate for the old key");

  certs.revoke = command.add_subcommand("revoke", "put certificates on the revocation list crl.pem");
  certs.revoke->add_option(
      "WHAT", certs.revocation.what,
      "a node's NAME (all its certificates), a certificate's FILE, or serial:HEX; none = renew "
      "the list before it expires");
  certs.revoke->footer(
      "Each authority in the folder signs its own list, and crl.pem has all of them. Give the file to one\n"
      "member as socket.ssl_crl: within seconds the revoked nodes lose all their links. For web clients,\n"
      "give it to hauberk monitor as --tls-crl. Example:\n"
      "  hauberk certs revoke db2 --reason keyCompromise --dir certs\n");
  const std::vector<std::string> reasons(std::begin(tls::revocation_reasons),
                                         std::end(tls::revocation_reasons));
  certs.revoke->add_option("--reason", certs.revocation.reason, "why, for those who read the list")
      ->check(CLI::IsMember(reasons));
  certs.revoke->add_option("--crl-days", certs.revocation.crl_days, "when the next list is due")
      ->check(CLI::Range(1, 36500))
      ->capture_default_str();

  certs.rotate = command.add_subcommand("rotate-ca", "replace the authority by a new one without an outage");
  certs.rotate->footer(
      "begin   makes ca-next.pem, and ca-bundle.pem with both: give the bundle to all nodes\n"
      "switch  the new authority becomes ca.pem and signs from now on: renew all nodes\n"
      "end     ca-bundle.pem has only the new one: give the bundle to all nodes\n"
      "Each step says what to do before the next. To finish a step that was interrupted, repeat it.\n");
  certs.rotate->add_option("STEP", certs.step, "begin, switch or end")
      ->required()
      ->check(CLI::IsMember({"begin", "switch", "end"}));

  certs.show = command.add_subcommand("show", "show certificates and revocation lists");
  certs.show->footer(
      "Also says which are revoked (by the lists shown), and which share a serial. Keys are not shown.\n");
  certs.show->add_option("FILE", certs.shown.files, "PEM files; none = all of the folder");
  certs.show->add_flag("--json", certs.shown.json, "one JSON object per certificate and list");
  for (auto* one : {certs.renew, certs.revoke, certs.rotate, certs.show}) one->fallthrough();
  command.require_subcommand(0, 1);
}

int run(const certs_command& certs) {
  if (certs.renew->parsed() && certs.renewal.nodes.empty() != certs.renewal.all)
    return logger("info").said(bad_usage, "certs renew: give the nodes' names, or --all");
  const result<void> good = certs.renew->parsed()    ? run_renew(certs.where, certs.renewal)
                            : certs.revoke->parsed() ? run_revoke(certs.where, certs.revocation)
                            : certs.rotate->parsed() ? run_rotate_ca(certs.where, certs.step)
                            : certs.show->parsed()   ? run_show(certs.where, certs.shown)
                                                     : run_certs(certs.where);
  return good ? done : logger("info").said(exit_code_of(good.error().code), "certs: " + good.error().text);
}

}  // namespace hauberk::tool
