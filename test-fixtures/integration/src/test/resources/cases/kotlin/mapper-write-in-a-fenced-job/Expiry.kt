package example

import com.baomidou.mybatisplus.annotation.TableName
import com.baomidou.mybatisplus.core.mapper.BaseMapper
import dev.fencing.annotations.FencedJob

@TableName("parcel")
data class Parcel(var id: Long? = null)

interface Parcels : BaseMapper<Parcel>

// The mapper is injected by mybatis-spring, so it joins the thread's transaction.
open class Expiry(private val parcels: Parcels) {
    @FencedJob("expiry", transactions = FencedJob.Transactions.ONE)
    open fun run() {
        // expect: none
        parcels.deleteById(1L)
    }
}
