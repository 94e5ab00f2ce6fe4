kind: NetworkConfig
metadata: {name: default}
