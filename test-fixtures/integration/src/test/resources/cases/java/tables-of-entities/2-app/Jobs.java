package cases.app;

import cases.base.Audited;
import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Table;
import org.springframework.scheduling.annotation.Scheduled;

@Entity
@Table(name = "refunds")
class Refund extends Audited {}

@Entity
@Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
@FencedTable(fence = Fence.TRANSACTION)
abstract class Vehicle {
    @Id Long id;
    long miles;
}

@Entity
class DeliveryVan extends Vehicle {}

@Entity
class Payment {
    @Id Long id;
    long cents;
}

@Entity
@FencedTable(value = "t_payment", fence = Fence.TRANSACTION)
class CardPayment extends Payment {}

@Entity
@FencedTable(value = "t_wallet", fence = Fence.TRANSACTION)
@FencedTable(value = "t_wallet_entry", fence = Fence.TRANSACTION)
class Wallet {
    @Id Long id;
    long cents;
}

@Entity
@FencedTable(value = "basket_item", fence = Fence.TRANSACTION)
class Basket {
    @Id Long id;
    long cents;
}

@Entity
@FencedTable(value = "archived_ticket", fence = Fence.TRANSACTION)
class Ticket {
    @Id Long id;
    long cents;
}

@Entity
class ArchivedTicket {
    @Id Long id;
}

@FencedTable(value = "t_voucher", fence = Fence.TRANSACTION)
class Voucher {
    Long id;
}

@FencedTable(fence = Fence.TRANSACTION)
@TableName("t_coupon")
class Coupon {
    Long id;
}

class CouponDetails extends Coupon {}

@TableName("t_sample")
class SampleCoupon extends Coupon {}

interface Vouchers extends BaseMapper<Voucher> {}

interface Details extends BaseMapper<CouponDetails> {}

interface Samples extends BaseMapper<SampleCoupon> {}

class Jobs {
    EntityManager entities;
    Vouchers vouchers;
    Details details;
    Samples samples;

    @Scheduled(fixedDelay = 1000)
    void run() {
        // expect: UnfencedWrite
        entities.find(Refund.class, 1L).amount = 0;

        // expect: UnfencedWrite
        entities.createNativeQuery("DELETE FROM delivery_van").executeUpdate();

        // expect: UnfencedWrite
        entities.find(Wallet.class, 1L).cents = 0;

        // expect: UnfencedWrite
        entities.createQuery("UPDATE Payment p SET p.cents = 0").executeUpdate();

        // expect: UnfencedWrite
        vouchers.deleteById(1L);

        // expect: UnfencedWrite
        details.deleteById(1L);

        // expect: none
        samples.deleteById(1L);
        entities.find(Basket.class, 1L).cents = 0;
        entities.find(Ticket.class, 1L).cents = 0;
    }
}
