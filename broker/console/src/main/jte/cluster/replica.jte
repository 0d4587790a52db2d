@import org.apache.kafka.common.TopicPartitionInfo
@param TopicPartitionInfo partition
@param int broker
@param boolean isInSync
@if(!isInSync)<s>${partition.partition()}</s>@elseif(partition.leader() != null && partition.leader().id() == broker)<b>${partition.partition()}</b>@else<i>${partition.partition()}</i>@endif
