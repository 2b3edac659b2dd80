package example.depot;

import com.baomidou.mybatisplus.annotation.TableName;
import com.baomidou.mybatisplus.core.mapper.BaseMapper;
import com.baomidou.mybatisplus.extension.service.IService;
import com.baomidou.mybatisplus.extension.service.impl.ServiceImpl;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.List;
import org.apache.ibatis.annotations.Mapper;
import org.springframework.jdbc.core.JdbcTemplate;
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

interface Rows<T> extends BaseMapper<T> {
    default void addAll(List<T> rows) {
        rows.forEach(this::insert);
    }

    default void addEach(List<T> rows) {
        for (T row : rows) {
            insert(row);
        }
    }
}

@Mapper
interface CrateMapper extends Rows<Crate> {}

@Mapper
interface LabelMapper extends Rows<Label> {}

interface CrateService extends IService<Crate> {
    boolean update(long id, @FencingEpoch long epoch);

    void delete(long id);
}

@Service
class DefaultCrateService extends ServiceImpl<CrateMapper, Crate> implements CrateService {
    JdbcTemplate jdbc;

    @FencedWrite("crate")
    public boolean update(long id, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE crate SET writer_epoch = ? WHERE id = ? AND writer_epoch < ?", epoch, id, epoch) == 1;
    }

    public void delete(long id) {
        jdbc.update("DELETE FROM label WHERE crate_id = ?", id);
    }
}

@Service
public class Crates {
    CrateMapper crates;
    LabelMapper labels;
    CrateService service;

    // expect: none
    boolean ownUpdate(FencingToken token) {
        return service.update(1, token.epoch());
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void ownDelete() {
        service.delete(1);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void otherTable() {
        labels.addAll(List.of(new Label()));
        labels.addEach(List.of(new Label()));
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void fencedTable() {
        crates.addAll(List.of(new Crate()));
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void byReference() {
        List.of(List.of(new Crate())).forEach(crates::addEach);
    }
}
