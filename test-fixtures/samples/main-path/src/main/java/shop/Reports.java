package shop;

import dev.fencing.annotations.*;
import org.springframework.data.jpa.repository.*;
import org.springframework.transaction.annotation.Transactional;

public interface Reports extends JpaRepository<Report, Long> {
    @FencedWrite("report")
    @Modifying @Transactional
    @Query(nativeQuery = true, value = """
            UPDATE report SET content = :content, writer_epoch = :epoch
             WHERE id = :id AND NOT deleted AND writer_epoch <= :epoch""")
    int setContent(long id, String content, @FencingEpoch long epoch);
}
