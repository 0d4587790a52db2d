module example.com/purchases

go 1.25.0

require github.com/IBM/sarama v1.50.1
