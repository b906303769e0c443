# For `promtool test rules`: every alert fires when it should, not earlier, and no other one fires with it.
rule_files: [../../src/tool/monitor/alerts.yml]
evaluation_interval: 30s
tests:
  - name: a healthy group
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_monitor_poll_timestamp_seconds', values: 0+30x80}
      - {series: 'hauberk_group_answering_members', values: 3x80}
      - {series: 'hauberk_group_primaries', values: 1x80}
      - {series: 'hauberk_group_members', values: 3x80}
      - {series: 'hauberk_group_expected_members', values: 3x80}
      - {series: 'hauberk_group_ca_end_timestamp_seconds', values: 5270400x80}
      - {series: 'hauberk_group_finding{kind="plaintext"}', values: 1x80}
      - {series: 'hauberk_member_up{member="a"}', values: 1x80}
      - {series: 'hauberk_member_primary{member="a"}', values: 1x80}
      - {series: 'hauberk_member_primary{member="b"}', values: 1x80}
      - {series: 'hauberk_member_slow{member="a"}', values: 0x80}
      - {series: 'hauberk_member_catching_up{member="a"}', values: 0x80}
      - {series: 'hauberk_member_throttled_seconds_total{member="a"}', values: 0+3x80}
      - {series: 'hauberk_member_certificate_end_timestamp_seconds{member="a"}', values: 2678400x80}
      - {series: 'hauberk_link_up{member="a", peer="b"}', values: 1x80}
    promql_expr_test:
      - expr: &firing count by (alertname, member, peer) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: []

  - name: the monitor is down
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="HauberkMonitorDown"}', value: 1}

  - name: the job has another name
    interval: 30s
    input_series:
      - {series: 'up{job="other"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="HauberkMonitorDown"}', value: 1}

  - name: the monitor has troubles of its own
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_monitor_poll_timestamp_seconds', values: 0x40}
      - {series: 'hauberk_group_finding{kind="monitor_files"}', values: 1x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="HauberkMonitorStale"}', value: 1}
          - {labels: '{alertname="HauberkMonitorCertificate"}', value: 1}

  - name: nobody answers
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_group_answering_members', values: 3 0x20}
      - {series: 'hauberk_member_up{member="a"}', values: 1 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="HauberkNoMemberAnswers"}', value: 1}

  - name: a quorum, but no server for clients
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x300}
      - {series: 'hauberk_group_finding{kind="no_clients"}', values: 1x10}
      - {series: 'hauberk_group_finding{kind="member_problem", subject="a"}', values: 1x10}
      - {series: 'hauberk_group_finding{kind="member_desynced", subject="b"}', values: 1x300}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="HauberkNoServerForClients"}', value: 1}
          - {labels: '{alertname="HauberkMemberProblem"}', value: 1}
      - expr: *firing
        eval_time: 125m
        exp_samples:
          - {labels: '{alertname="HauberkServerNotSynced"}', value: 1}

  - name: no quorum, and later two primaries
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_group_primaries', values: 1 0x9 2x9}
      - {series: 'hauberk_member_primary{member="a"}', values: 1 0x9 1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 30s
        exp_samples: []
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="HauberkNoQuorum"}', value: 1}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="HauberkSplitBrain"}', value: 1}

  - name: a member is missing, which is no fault of its links
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_group_primaries', values: 1x20}
      - {series: 'hauberk_group_members', values: 2x20}
      - {series: 'hauberk_group_expected_members', values: 3x20}
      - {series: 'hauberk_member_primary{member="a"}', values: 1x20}
      - {series: 'hauberk_member_primary{member="b"}', values: 0x20}
      - {series: 'hauberk_member_primary{member="c"}', values: 1x20}
      - {series: 'hauberk_member_up{member="b"}', values: 0x20}
      - {series: 'hauberk_link_up{member="a", peer="b"}', values: 0x20}
      - {series: 'hauberk_link_up{member="b", peer="c"}', values: 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="HauberkMemberMissing", member="b"}', value: 1}
          - {labels: '{alertname="HauberkTooFewMembers"}', value: 1}

  - name: the network fails in two places
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_member_primary{member="a"}', values: 1x20}
      - {series: 'hauberk_member_primary{member="b"}', values: 1x20}
      - {series: 'hauberk_member_up{member="b"}', values: 0x20}
      - {series: 'hauberk_link_up{member="a", peer="b"}', values: 0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="HauberkLinkDown", member="a", peer="b"}', value: 1}
          - {labels: '{alertname="HauberkMemberUnreachable", member="b"}', value: 1}

  - name: members are behind
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_member_slow{member="a"}', values: 1x80}
      - {series: 'hauberk_member_lagging{member="a"}', values: 1x80}
      - {series: 'hauberk_member_desynced{member="a"}', values: 0x80}
      - {series: 'hauberk_member_lagging{member="b"}', values: 1x80}
      - {series: 'hauberk_member_desynced{member="b"}', values: 1x80}
      - {series: 'hauberk_member_catching_up{member="b"}', values: 1x80}
      - {series: 'hauberk_member_throttled_seconds_total{member="c"}', values: 0+15x80}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 31m
        exp_samples:
          - {labels: '{alertname="HauberkMemberSlow", member="a"}', value: 1}
          - {labels: '{alertname="HauberkMemberLagging", member="a"}', value: 1}
          - {labels: '{alertname="HauberkMemberCatchingUp", member="b"}', value: 1}
          - {labels: '{alertname="HauberkFlowControl", member="c"}', value: 1}

  - name: the disk of a keeper fails
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x10}
      - {series: 'hauberk_group_finding{kind="keeper_failed", subject="a"}', values: 1x10}
      - {series: 'hauberk_group_finding{kind="keeper_away", subject="b"}', values: 1x10}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="HauberkKeeperFailed", subject="a"}', value: 1}

  - name: certificates expire
    interval: 30s
    input_series:
      - {series: 'up{job="hauberk"}', values: 1x80}
      - {series: 'hauberk_member_certificate_end_timestamp_seconds{member="a"}', values: 2505600x40}
      - {series: 'hauberk_member_certificate_end_timestamp_seconds{member="b"}', values: 518400x40}
      - {series: 'hauberk_group_ca_end_timestamp_seconds', values: 5097600x40}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="HauberkCertificateExpiresSoon", member="a"}', value: 1}
          - {labels: '{alertname="HauberkCertificateExpires", member="b"}', value: 1}
          - {labels: '{alertname="HauberkCaExpiresSoon"}', value: 1}

  - name: an alert names its group and its member
    interval: 30s
    input_series:
      - {series: 'hauberk_group_primaries{group="ledger"}', values: 1x10}
      - {series: 'hauberk_member_primary{group="ledger", member="db3"}', values: 0x10}
    alert_rule_test:
      - alertname: HauberkMemberMissing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, group: ledger, member: db3}
            exp_annotations:
              summary: db3 is not in the primary view of ledger.
              description: Start it. If it runs already or does not start, read its log and check the network.
