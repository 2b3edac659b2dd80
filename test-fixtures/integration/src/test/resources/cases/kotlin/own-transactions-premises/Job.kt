package shop

import dev.fencing.annotations.FencingEpoch

data class Job(val id: Long, @FencingEpoch val epoch: Long, val amount: Long)
