# Prometheus beside docker-compose.yml. Of a Prometheus that is there already, take the job and the rule file.
# The default of one minute would delay each alert, and give the dashboard's rates few samples.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: connect
    static_configs:
      - targets: ["connect:9404"]
