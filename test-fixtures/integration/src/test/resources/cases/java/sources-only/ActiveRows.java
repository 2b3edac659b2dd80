package cases.sources;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.extension.activerecord.Model;
import com.baomidou.mybatisplus.extension.service.IService;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;

/** Rows that store themselves, and the services for them. */
class ActiveRows {

    @TableName("inventory")
    static class Item extends Model<Item> {}

    @TableName("offer")
    static class Offer extends Model<Offer> {}

    interface ItemMapper extends BaseMapper<Item> {}

    interface OfferMapper extends BaseMapper<Offer> {}

    static class Common<M extends BaseMapper<T>, T> extends ServiceImpl<M, T> {
        void add(T row) {
            // expect: UnverifiableWrite
            save(row);
        }
    }

    static class Items extends Common<ItemMapper, Item> {
        void clear(Item item) {
            // expect: UnfencedWrite
            getBaseMapper().deleteById(1L);

            // expect: UnfencedWrite
            super.save(item);
        }
    }

    static class Offers extends Common<OfferMapper, Offer> {
        void clear(Offer offer) {
            // expect: none
            getBaseMapper().deleteById(1L);
            super.save(offer);
        }
    }

    void byThemselves(Item item, Offer offer) {
        // expect: UnfencedWrite
        item.updateById();

        // expect: none
        offer.updateById();
    }

    void byServices(IService<Item> items, IService<Offer> offers, Item item, Offer offer) {
        // expect: UnfencedWrite
        items.save(item);

        // expect: none
        offers.save(offer);
    }
}
