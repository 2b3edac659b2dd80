package app

import dev.fencing.annotations.Fence
import dev.fencing.annotations.FencedJob
import dev.fencing.annotations.FencedTable
import dev.fencing.runtime.CurrentJob
import kotlinx.coroutines.*
import ledger.Invoices
import org.springframework.stereotype.Service

@Service
@FencedTable("invoice", fence = Fence.TRANSACTION)
class Billing(private val invoices: Invoices) {
    // The test puts the example of docs/inputs.md here.
}
