# Packs the files of the portable archive. cmake/portable.sh has built them, and sets the two macros.
%global __os_install_post %{nil}
%global _build_id_links none
%global _rpmfilename %%{NAME}-%%{VERSION}.%%{ARCH}.rpm
# A server loads the provider by its path.
%global __provides_exclude_from ^/usr/lib/hauberk/
# The script needs only Bash, which is also /bin/sh on these systems.
%global __requires_exclude_from ^/usr/bin/hauberk-change-over$

Name: hauberk
Version: %{hauberk_version}
Release: 1
Summary: TLS-encrypted replication provider for MariaDB, and its tool
License: see /usr/share/doc/hauberk
# The SST scripts. An arbitrator needs none.
Suggests: (mariadb-server-galera or MariaDB-server-galera)

%description
A MariaDB server loads this provider in place of Galera's. The command hauberk
sets up a cluster, inspects it, and runs an arbitrator. Installing the package
changes nothing until the server's configuration names the provider.

%install
cp -a %{hauberk_files}/. %{buildroot}
mkdir -p %{buildroot}/etc/hauberk
sed -i 's|/etc/mysql/my.cnf|/etc/my.cnf|' %{buildroot}/usr/lib/systemd/system/hauberk-monitor.service

# The services are neither enabled nor started. An upgrade restarts those that run.
%post
if command -v systemd-sysusers >/dev/null; then systemd-sysusers hauberk-arbitrator.conf || :; fi

%preun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then
  systemctl disable --now hauberk-arbitrator.service hauberk-monitor.service || :
fi

%postun
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload || :
  [ "$1" = 0 ] || systemctl try-restart hauberk-arbitrator.service hauberk-monitor.service || :
fi

%files
%defattr(-,root,root,-)
%dir /etc/hauberk
/usr/bin/hauberk
/usr/bin/hauberk-change-over
/usr/lib/hauberk
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/*
/usr/share/bash-completion/completions/hauberk
/usr/share/hauberk
%doc /usr/share/doc/hauberk
%doc /usr/share/man/man1/hauberk.1.gz
