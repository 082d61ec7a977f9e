# Alerts of a notary. After a change: promtool test rules rules.test.yml
groups:
  - name: attestry
    rules:
      - alert: AttestryDown
        expr: up{job="attestry"} == 0
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "The notary does not answer. Read its log lines." }
      - alert: AttestryNotRegistering
        expr: attestry_ready == 0
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "The notary cannot register. Run attestry doctor." }
      - alert: AttestryWitnessRefuses
        expr: attestry_witness_refuses == 1
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "A witness has seen another history of the log. See docs/operate/restore.md#when-lost-entries-turn-up." }
      - alert: AttestryWitnessSilent
        expr: attestry_witness_healthy == 0
        for: 15m
        labels: { severity: warning }
        annotations: { summary: "A witness does not cosign. Ask its operator." }
      - alert: AttestryAnchoringFails
        expr: attestry_anchor_healthy == 0
        for: 30m
        labels: { severity: warning }
        annotations: { summary: "A ledger or time stamp authority fails. Run attestry status." }
      - alert: AttestryAuditFailed
        expr: attestry_audit_ended_seconds{result!="holds"}
        labels: { severity: critical }
        annotations: { summary: "The last audit found something, or did not finish. Run attestry audit." }
      - alert: AttestryRepairNeeded
        expr: attestry_repair_needed == 1
        labels: { severity: critical }
        annotations: { summary: "Stored data differs from the log. See attestry status, and run attestry repair." }
      - alert: AttestryGuardAlarm
        expr: attestry_guard_alarm == 1
        labels: { severity: critical }
        annotations: { summary: "A guard has an alarm that nobody has acknowledged. See attestry guard status." }
      - alert: AttestryNoticesFailing
        expr: attestry_notices_failing == 1
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "The people on duty cannot be reached. Run attestry notices test." }
      - alert: AttestryCheckFails
        expr: attestry_check_level == 3
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "One of the notary's own checks fails. Run attestry doctor." }
      - alert: AttestryAuditOverdue
        expr: attestry_ready unless on (job, instance) (time() - attestry_audit_ended_seconds < 2 * 86400)
        for: 2h
        labels: { severity: warning }
        annotations: { summary: "No audit has ended for two days. Check --audit-every." }
      - alert: AttestryBackupOverdue
        expr: attestry_ready unless on (job, instance) (time() - attestry_backup_seconds < 26 * 3600)
        for: 2h
        labels: { severity: warning }
        annotations: { summary: "No backup has succeeded for a day. Run attestry backup." }
      - alert: AttestryDiskLow
        expr: attestry_disk_free_bytes / attestry_disk_size_bytes < 0.1
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "Less than a tenth of the disk is free. Enlarge it." }
      - alert: AttestryDiskFilling
        expr: predict_linear(attestry_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels: { severity: critical }
        annotations: { summary: "The disk will be full within a day. Enlarge it." }
      - alert: AttestryWriteAheadGrows
        expr: attestry_write_ahead_bytes > 200e6
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "A program keeps a database in a transaction. End it; registration stops at 1 GiB." }
      - alert: AttestryCertificateExpiresSoon
        expr: attestry_certificate_expiry_seconds - time() < 14 * 86400
        labels: { severity: warning }
        annotations: { summary: "A certificate expires within two weeks. Run attestry doctor." }
      - alert: AttestryCertificateExpires
        expr: attestry_certificate_expiry_seconds - time() < 2 * 86400
        labels: { severity: critical }
        annotations: { summary: "A certificate expires within two days, or has expired. Run attestry doctor." }
      - alert: AttestrySecurityLogFails
        expr: increase(attestry_security_log_failures_total[1h]) > 0
        labels: { severity: critical }
        annotations: { summary: "The security log cannot be written. Check its disk and owner." }
      - alert: AttestryManyRefusals
        expr: sum without (code) (rate(attestry_refusals_total{code=~"POLICY_(UNAUTHORISED|FORBIDDEN|SIGN_IN|CROSS_SITE|ISSUER_.*)"}[15m])) > 1
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "More than one request a second is refused access. Read the security log." }
      - alert: AttestryOverloaded
        expr: rate(attestry_refusals_total{code="PUSHBACK"}[15m]) > 0
        for: 30m
        labels: { severity: warning }
        annotations: { summary: "The notary turns registrations away. Give it more processors or a faster disk." }
