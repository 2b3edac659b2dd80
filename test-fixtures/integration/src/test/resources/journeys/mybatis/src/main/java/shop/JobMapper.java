package shop;

import java.util.List;
import org.apache.ibatis.annotations.*;

@Mapper
public interface JobMapper {
    List<Job> findDue();

    int markRunning(@Param("id") long id);

    int markDone(@Param("id") long id);

    int markFailed(@Param("id") long id);

    int releaseStuck();

    int cancel(@Param("id") long id);

    int retry(@Param("id") long id);

    @Update("UPDATE parcel SET label = #{label} WHERE id = #{id}")
    int setLabel(@Param("id") long id, @Param("label") String label);
}
