import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import org.springframework.scheduling.annotation.Scheduled;

@FencedTable(fence = Fence.TRANSACTION)
class Coupon {
    Long id;
}

interface Coupons extends BaseMapper<Coupon> {}

class Expiry {
    Coupons coupons;

    @Scheduled(fixedDelay = 1000)
    void run() {
        coupons.deleteById(1L);
        coupons.insert(new Coupon());
    }
}
