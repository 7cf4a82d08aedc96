# Example Prometheus alert rules. They assume one scrape job per plant, whose name starts with "cohort".
# Every gateway reports the whole plant, so the rules aggregate over the instances.
groups:
  - name: cohort
    rules:
      - alert: CohortUnreachable
        expr: max by (job) (up{job=~"cohort.*"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No MES gateway responds, so all other Cohort alerts are blind.

      - alert: CohortMetricsMissing
        expr: max by (job, source) (cohort_metrics_source_up) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The source {{ $labels.source }} does not reply. Check `cohort sites` and `cohort services`."

      - alert: CohortServiceShortOfMembers
        expr: max by (job, service) (cohort_service_members) < max by (job, service) (cohort_service_minimum_members)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Service {{ $labels.service }} has only {{ $value }} members. Check `cohort services`."

      - alert: CohortUrgentAlarm
        expr: max by (job) (cohort_alarms_active{priority="1"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Active alarms of priority 1: {{ $value }}. Run `cohort alarms`."

      - alert: CohortAlarmsUnacknowledged
        expr: max by (job, priority) (cohort_alarms_unacknowledged{priority=~"1|2"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Unacknowledged alarms of priority {{ $labels.priority }}: {{ $value }}."

      - alert: CohortStationDown
        expr: max by (job, station) (cohort_station_state{state="unscheduled-down"}) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Station {{ $labels.station }} has been in unscheduled downtime for 30 minutes."

      - alert: CohortDiskLow
        expr: min by (job, site) (cohort_disk_free_bytes / cohort_disk_size_bytes) < 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Site {{ $labels.site }} has {{ $value | humanizePercentage }} free disk space."

      - alert: CohortHistoryTooShort
        expr: min by (job, site, class) (cohort_history_capacity_seconds < cohort_history_minimum_seconds) / 86400
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: 'The {{ $labels.class }} budget of site {{ $labels.site }} holds only {{ printf "%.0f" $value }} days. Raise it in [retention].'

      - alert: CohortForwardingBehind
        expr: max by (job, sink) (cohort_forwarding_lag_seconds) > 600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Sink {{ $labels.sink }} is {{ $value | humanizeDuration }} behind. Run `cohort history forwarding`."

      - alert: CohortForwardingRejected
        expr: max by (job, sink) (increase(cohort_forwarding_rejected_readings_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Sink {{ $labels.sink }} has rejected readings. Run `cohort alarms` for the reason."

      - alert: CohortBackupOld
        expr: (time() - max by (job, site) (cohort_last_backup_timestamp_seconds)) / 3600 > 48
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Site {{ $labels.site }} has had no good backup for two days."
      - alert: CohortCertificateExpiring
        expr: (min by (job, site, use) (cohort_certificate_expiry_timestamp_seconds) - time()) / 86400 < 30
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.use }} certificate of site {{ $labels.site }} expires within 30 days, or is unusable."
