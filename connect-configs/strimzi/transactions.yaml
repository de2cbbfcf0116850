# A merge patch for kafka-connect.yaml, with the settings of worker-transactions.properties. Only copies.yaml needs it.
# Before you first apply ready.yaml, which checksums.sh writes, merge this file into it:
#   kubectl patch --local --type=merge --patch-file=transactions.yaml -f ready.yaml -o yaml >patched.yaml &&
#     mv patched.yaml ready.yaml
spec:
  config:
    exactly.once.source.support: enabled
    producer.transaction.timeout.ms: 300000
