kind: Vpc
metadata: {name: a}
