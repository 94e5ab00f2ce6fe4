module subnetes.io/demo/server

go 1.24
