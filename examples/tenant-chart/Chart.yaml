apiVersion: v2
name: tenant
description: One tenant in a private Vpc, with its workloads. The chart needs no hooks, although Helm creates the workloads before the network.
version: 1.0.0
