kind: NetworkConfig
metadata: {name: default}
---
facts:
  Database: {northbound: {connected: false, schema: ''}}
