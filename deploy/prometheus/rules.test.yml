# After three hours each alert fires for the instance "bad", and not for "good".
rule_files: [rules.yml]
evaluation_interval: 5m
tests:
  - interval: 5m
    input_series:
      - { series: 'up{job="attestry",instance="bad"}', values: "0x36" }
      - { series: 'up{job="attestry",instance="good"}', values: "1x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryDown",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_ready{instance="bad"}', values: "0x36" }
      - { series: 'attestry_ready{instance="good"}', values: "1x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryNotRegistering",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_witness_refuses{instance="bad"}', values: "1x36" }
      - { series: 'attestry_witness_refuses{instance="good"}', values: "0x35 1" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryWitnessRefuses",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_witness_healthy{instance="bad"}', values: "0x36" }
      - { series: 'attestry_witness_healthy{instance="good"}', values: "1x35 0" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryWitnessSilent",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_anchor_healthy{instance="bad"}', values: "0x36" }
      - { series: 'attestry_anchor_healthy{instance="good"}', values: "1x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryAnchoringFails",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_repair_needed{instance="bad"}', values: "1x36" }
      - { series: 'attestry_repair_needed{instance="good"}', values: "0x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryRepairNeeded",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_guard_alarm{instance="bad"}', values: "1x36" }
      - { series: 'attestry_guard_alarm{instance="good"}', values: "0x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryGuardAlarm",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_check_level{instance="bad",check="pdf"}', values: "3x36" }
      - { series: 'attestry_check_level{instance="good",check="pdf"}', values: "2x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryCheckFails",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_notices_failing{instance="bad"}', values: "1x36" }
      - { series: 'attestry_notices_failing{instance="good"}', values: "0x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryNoticesFailing",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_audit_ended_seconds{result="fails",instance="bad"}', values: "1x36" }
      - { series: 'attestry_audit_ended_seconds{result="holds",instance="good"}', values: "1x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryAuditFailed",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_ready{instance="bad"}', values: "1x36" }
      - { series: 'attestry_ready{instance="good"}', values: "1x36" }
      - { series: 'attestry_audit_ended_seconds{result="holds",instance="bad"}', values: "-200000x36" }
      - { series: 'attestry_audit_ended_seconds{result="holds",instance="good"}', values: "0x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryAuditOverdue",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_ready{instance="bad"}', values: "1x36" }
      - { series: 'attestry_ready{instance="good"}', values: "1x36" }
      - { series: 'attestry_backup_seconds{folder="data",instance="good"}', values: "0x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryBackupOverdue",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_disk_free_bytes{instance="bad"}', values: "9x36" }
      - { series: 'attestry_disk_free_bytes{instance="good"}', values: "11x36" }
      - { series: 'attestry_disk_size_bytes{instance="bad"}', values: "100x36" }
      - { series: 'attestry_disk_size_bytes{instance="good"}', values: "100x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryDiskLow",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_disk_free_bytes{instance="bad"}', values: "1000-10x36" }
      - { series: 'attestry_disk_free_bytes{instance="good"}', values: "1000-1x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryDiskFilling",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_write_ahead_bytes{instance="bad"}', values: "300000000x36" }
      - { series: 'attestry_write_ahead_bytes{instance="good"}', values: "70000000x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryWriteAheadGrows",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_certificate_expiry_seconds{instance="bad"}', values: "1000000x36" }
      - { series: 'attestry_certificate_expiry_seconds{instance="good"}', values: "1300000x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryCertificateExpiresSoon",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_certificate_expiry_seconds{instance="bad"}', values: "100000x36" }
      - { series: 'attestry_certificate_expiry_seconds{instance="good"}', values: "200000x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryCertificateExpires",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_security_log_failures_total{instance="bad"}', values: "0x33 1x2" }
      - { series: 'attestry_security_log_failures_total{instance="good"}', values: "5x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestrySecurityLogFails",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_refusals_total{code="POLICY_SIGN_IN",instance="bad"}', values: "0+600x36" }
      - { series: 'attestry_refusals_total{code="POLICY_SIGN_IN",instance="good"}', values: "0+30x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryManyRefusals",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
  - interval: 5m
    input_series:
      - { series: 'attestry_refusals_total{code="PUSHBACK",instance="bad"}', values: "0+9x36" }
      - { series: 'attestry_refusals_total{code="PUSHBACK",instance="good"}', values: "9x36" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="AttestryOverloaded",alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{instance="bad"}', value: 1 }]
