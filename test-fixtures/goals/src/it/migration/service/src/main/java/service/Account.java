package service;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;

@FencedTable(value = "account", fence = Fence.TRANSACTION)
class Account {}
