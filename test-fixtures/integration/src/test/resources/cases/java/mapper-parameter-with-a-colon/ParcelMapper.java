package example;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Param;

interface ParcelMapper {

    // expect: EpochNotFromClaim
    @FencedWrite("parcel")
    @Delete("DELETE FROM parcel WHERE writer_epoch < :epoch")
    int unbound(@Param("epoch") @FencingEpoch long epoch);

    // expect: EpochNotFromClaim
    @FencedWrite("parcel")
    @Delete("<script>DELETE FROM parcel WHERE writer_epoch &lt; :epoch</script>")
    int unboundInAScript(@Param("epoch") @FencingEpoch long epoch);

    // expect: none
    @FencedWrite("parcel")
    @Delete("DELETE FROM parcel WHERE label = ':epoch' AND writer_epoch < #{epoch}::bigint")
    int bound(@Param("epoch") @FencingEpoch long epoch);
}
