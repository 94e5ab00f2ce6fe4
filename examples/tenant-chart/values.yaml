# Kubernetes' own image of test servers. Each pod answers HTTP at port 8080.
image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
cidr: 10.60.0.0/24
# The fixed address of the pod db-0.
databaseAddress: 10.60.0.100
egressRate: 100M
deployments: [web, api, cart, search, mail]
