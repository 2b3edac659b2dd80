package cases.sources;

import com.baomidou.mybatisplus.core.mapper.BaseMapper;

/** What all data access objects have in common. */
abstract class CommonRows<ENTITY, MAPPER extends BaseMapper<ENTITY>> {

    protected final MAPPER mapper;

    CommonRows(MAPPER mapper) {
        this.mapper = mapper;
    }

    int insert(ENTITY row) {
        // expect: UnverifiableWrite
        return mapper.insert(row);
    }

    ENTITY find(long id) {
        // expect: none
        return mapper.selectById(id);
    }
}
