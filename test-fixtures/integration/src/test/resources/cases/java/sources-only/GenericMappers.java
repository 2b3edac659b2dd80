package cases.mappers;

import com.mybatisflex.core.BaseMapper;
import com.mybatisflex.core.query.QueryWrapper;
import com.mybatisflex.core.update.UpdateChain;
import com.mybatisflex.spring.service.impl.ServiceImpl;
import javax.persistence.Table;
import tk.mybatis.mapper.common.Mapper;
import tk.mybatis.mapper.entity.Example;

/** Mappers whose statements a library on top of MyBatis makes up. */
@Table(name = "inventory")
class Pallet {
    String sku;
}

class Depot {
    String name;
}

interface PalletMapper extends Mapper<Pallet> {}

interface DepotMapper extends Mapper<Depot> {}

interface FlexPalletMapper extends BaseMapper<Pallet> {}

class Pallets {

    private PalletMapper pallets;
    private DepotMapper depots;
    private FlexPalletMapper flex;

    void byCommonMapper(Pallet pallet, Example example) {
        // expect: UnfencedWrite
        pallets.updateByPrimaryKeySelective(pallet);

        // expect: UnfencedWrite
        pallets.deleteByExample(example);

        // expect: UnfencedWrite
        pallets.insertSelective(pallet);
    }

    void byFlex(Pallet pallet, QueryWrapper query) {
        // expect: UnfencedWrite
        flex.updateByQuery(pallet, query);

        // expect: UnfencedWrite
        UpdateChain.of(Pallet.class).set("quantity", 0).where("sku = 1").update();
    }

    Pallet others(Depot depot) {
        // expect: none
        depots.updateByPrimaryKey(depot);
        return pallets.selectByPrimaryKey(1);
    }
}

class PalletService extends ServiceImpl<FlexPalletMapper, Pallet> {

    boolean drop(long id) {
        // expect: UnfencedWrite
        return removeById(id);
    }
}
