package example;

import com.baomidou.mybatisplus.extension.toolkit.Db;
import io.mybatis.mapper.BaseMapper;
import java.util.List;

interface ShipmentMapper extends BaseMapper<Shipment, Long> {}

class Extensions {
    ShipmentMapper mapper;

    void plus(List<Long> ids, String id) {
        // expect: UnfencedWrite
        Db.removeByIds(ids, Shipment.class);

        // expect: UnfencedWrite
        Db.removeById(id, Shipment.class);
    }

    void flex() {
        // expect: UnverifiableWrite
        com.mybatisflex.core.row.Db.deleteById("app", "parcel", "id", 1);
    }

    void wrapper() {
        // expect: UnfencedWrite
        mapper.wrapper().eq(Shipment::getId, 1).delete();

        // expect: none
        mapper.wrapper().eq(Shipment::getId, 1).list();
    }
}
