# Add these to your Prometheus. The rules expect the job's name.
rule_files: [rules.yml]

scrape_configs:
  - job_name: attestry
    scrape_interval: 30s
    static_configs:
      - targets: ["127.0.0.1:8080"]
