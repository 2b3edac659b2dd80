package example.depot;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.conditions.query.QueryWrapper;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Update;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@TableName("crate")
class Crate {
    Long id;
}

@TableName("label")
class Label {
    Long id;
}

@Mapper
interface CrateMapper extends BaseMapper<Crate> {
    @Update("UPDATE crate SET open = false")
    int closeAll();

    @Delete("DELETE FROM label WHERE crate_id = #{id}")
    int delete(long id);
}

@Service
public class Crates extends ServiceImpl<CrateMapper, Crate> {
    Map<Long, Crate> cache;
    List<QueryWrapper<Crate>> filters;

    public void remove(Crate crate) {
        cache.remove(crate.id);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void field() {
        baseMapper.closeAll();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void fieldOfThis() {
        this.baseMapper.closeAll();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void getter() {
        getBaseMapper().closeAll();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void variable() {
        var mapper = baseMapper;
        mapper.closeAll();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedMethodOfTheMapper() {
        baseMapper.deleteById(1L);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void ownOverloadOfTheMapper() {
        baseMapper.delete(1L);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedOverloadOfTheMapper() {
        baseMapper.delete(new QueryWrapper<Crate>().eq("open", false));
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void ownOverload() {
        remove(new Crate());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedOverload() {
        remove(new QueryWrapper<Crate>().eq("open", false));
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedOverloadWithAVariable() {
        QueryWrapper<Crate> closed = new QueryWrapper<>();
        remove(closed);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedOverloadWithAnElement() {
        remove(filters.get(0));
    }
}
