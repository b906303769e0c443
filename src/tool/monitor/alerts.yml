# Alert rules for the metrics of `hauberk monitor`. Name this file under `rule_files` in prometheus.yml.
# The first rule expects that the scrape job is named hauberk.
groups:
  - name: hauberk
    rules:
      - alert: HauberkMonitorDown
        expr: up{job="hauberk"} == 0 or absent(up{job="hauberk"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape hauberk monitor."
          description: "No other alert can fire meanwhile. Start the monitor, and check that its job is named hauberk."

      - alert: HauberkMonitorStale
        expr: time() - hauberk_monitor_poll_timestamp_seconds > 180
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The monitor's data about {{ $labels.group }} are old."
          description: "Check the clock of the monitor's machine, and restart the monitor."

      - alert: HauberkMonitorCertificate
        expr: hauberk_group_finding{kind=~"monitor_certificate|monitor_files"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of the monitor of {{ $labels.group }} expires soon, or cannot be loaded."
          description: "The monitor's page names the file."

      - alert: HauberkNoMemberAnswers
        expr: hauberk_group_answering_members == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.group }} answers."
          description: "The group is down, or the monitor cannot reach it. The monitor's page has the reasons."

      - alert: HauberkNoQuorum
        expr: hauberk_group_primaries == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} has no quorum."
          description: "Start the missing members, or repair the network."

      - alert: HauberkNoServerForClients
        expr: hauberk_group_finding{kind="no_clients"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No server of {{ $labels.group }} takes clients."
          description: "The cluster has its quorum, but no server is Synced. Run hauberk status at one of them."

      - alert: HauberkMemberProblem
        expr: hauberk_group_finding{kind="member_problem"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.group }} reports a problem."
          description: "hauberk status and the monitor's page have its words."

      - alert: HauberkServerNotSynced
        expr: hauberk_group_finding{kind=~"server_not_synced|member_desynced"} == 1
        for: 2h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }} in {{ $labels.group }} has taken no clients for two hours."
          description: "Unless an SST or a backup takes that long, look for wsrep_desync there, and read its log."

      - alert: HauberkSplitBrain
        expr: hauberk_group_primaries > 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} has more than one primary."
          description: "Stop the writes to all sides but one, because their data drift apart."

      - alert: HauberkTooFewMembers
        expr: hauberk_group_members < hauberk_group_expected_members
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} has only {{ $value }} members."
          description: "Start the missing members."

      - alert: HauberkMemberMissing
        expr: hauberk_member_primary == 0 and ignoring (member) hauberk_group_primaries > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} is not in the primary view of {{ $labels.group }}."
          description: "Start it. If it runs already or does not start, read its log and check the network."

      - alert: HauberkMemberUnreachable
        expr: hauberk_member_up == 0 and hauberk_member_primary == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The monitor cannot ask {{ $labels.member }}, a member of {{ $labels.group }}."
          description: "Check the firewall and gmcast.allowed."

      - alert: HauberkMemberCatchingUp
        expr: hauberk_member_catching_up == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} is still catching up with {{ $labels.group }}."
          description: "It has no vote meanwhile. Check its disk and its network."

      - alert: HauberkKeeperFailed
        expr: hauberk_group_finding{kind="keeper_failed"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The history file of {{ $labels.subject }} in {{ $labels.group }} does not count."
          description: "Read its log. If its disk is full or has failed, repair that and restart it."

      - alert: HauberkMemberLagging
        expr: hauberk_member_lagging == 1 and hauberk_member_desynced == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} lags behind the commits of {{ $labels.group }}."
          description: "Reads there are out of date. Find out what holds up its application."

      - alert: HauberkMemberSlow
        expr: hauberk_member_slow == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} applies the commits of {{ $labels.group }} too slowly."
          description: "Its backlog is above gcs.fc_limit. Find out what holds up its application."

      - alert: HauberkFlowControl
        expr: rate(hauberk_member_throttled_seconds_total[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Commits at {{ $labels.member }} in {{ $labels.group }} wait more than a quarter of the time."
          description: "Relieve the member that is furthest behind."

      - alert: HauberkLinkDown
        expr: |
          hauberk_link_up == 0
            and ignoring (peer) hauberk_member_primary == 1
            and on (instance, group, peer) label_replace(hauberk_member_primary == 1, "peer", "$1", "member", "(.*)")
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} and {{ $labels.peer }} in {{ $labels.group }} have no link."
          description: "Repair the network between them before you restart any member."

      - alert: HauberkCertificateExpiresSoon
        expr: hauberk_member_certificate_end_timestamp_seconds - time() < 30 * 86400 >= 7 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.member }} in {{ $labels.group }} expires within 30 days."
          description: "Renew it with hauberk certs renew."

      - alert: HauberkCertificateExpires
        expr: hauberk_member_certificate_end_timestamp_seconds - time() < 7 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The certificate of {{ $labels.member }} in {{ $labels.group }} has less than 7 days left."
          description: "Renew it with hauberk certs renew, or the member loses all its links."

      - alert: HauberkCaExpiresSoon
        expr: hauberk_group_ca_end_timestamp_seconds - time() < 60 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The CA of {{ $labels.group }} expires within 60 days."
          description: "Replace it with hauberk certs rotate-ca."
