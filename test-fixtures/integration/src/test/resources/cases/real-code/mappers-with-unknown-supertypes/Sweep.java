package example;

import com.baomidou.mybatisplus.annotation.TableName;
import java.util.List;
import org.example.extras.Cache;
import org.example.extras.WideMapper;
import org.example.extras.WideService;

class Sweep {
    @TableName("parcel")
    static class Parcel {}

    @TableName("invoice")
    static class Invoice {}

    interface Shared<T> extends WideMapper<T> {}

    interface Parcels extends Shared<Parcel> {
        default void drop(long id) {
            // expect: UnverifiableWrite
            deleteById(id);
        }
    }

    interface Invoices extends Shared<Invoice> {}

    static class ParcelService extends WideService<Parcels, Parcel> {
        void store(List<Parcel> all) {
            // expect: UnverifiableWrite
            saveBatch(all);
        }
    }

    Parcels parcels;
    Invoices invoices;
    ParcelService service;
    Cache<Long, Parcel> cache;

    void run(Parcel parcel, Invoice invoice, List<Parcel> all) {
        // expect: UnverifiableWrite
        parcels.insert(parcel);

        // expect: UnverifiableWrite
        all.forEach(parcels::updateById);

        // expect: UnverifiableWrite
        service.removeById(1L);

        // expect: none
        parcels.selectById(1L);
        invoices.updateById(invoice);
        cache.remove(1L);
    }
}
