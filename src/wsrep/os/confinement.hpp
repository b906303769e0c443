// What to tell an operator whose server may be confined. A confined process is seldom allowed to find that
// out, so each text states its condition.
#pragma once

namespace hauberk::wsrep::os {

// Both follow the text of an error.
inline constexpr const char* apparmor_advice =
    ". If AppArmor confines this server, add the line 'include \"/usr/lib/hauberk/apparmor-rules\"' to "
    "/etc/apparmor.d/local/mariadbd, and run: systemctl reload apparmor";
inline constexpr const char* selinux_advice =
    ". If SELinux confines this server, let the script connect: setsebool -P mysql_connect_any on";

}  // namespace hauberk::wsrep::os
