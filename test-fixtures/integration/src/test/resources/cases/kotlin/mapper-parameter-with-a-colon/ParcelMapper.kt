package example

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import org.apache.ibatis.annotations.Delete
import org.apache.ibatis.annotations.Param

interface ParcelMapper {

    // expect: EpochNotFromClaim
    @FencedWrite("parcel")
    @Delete("DELETE FROM parcel WHERE writer_epoch < :epoch")
    fun unbound(@Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: EpochNotFromClaim
    @FencedWrite("parcel")
    @Delete("<script>DELETE FROM parcel WHERE writer_epoch &lt; :epoch</script>")
    fun unboundInAScript(@Param("epoch") @FencingEpoch epoch: Long): Int

    // expect: none
    @FencedWrite("parcel")
    @Delete("DELETE FROM parcel WHERE label = ':epoch' AND writer_epoch < #{epoch}::bigint")
    fun bound(@Param("epoch") @FencingEpoch epoch: Long): Int
}
