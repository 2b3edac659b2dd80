package shop;

import dev.fencing.annotations.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
@NonJobWriter(tables = "report", reason = "Staff edit reports")
public class ReportDesk {
    @Autowired Reports reports;

    public void save(Report copy) {
        reports.save(copy);
    }

    public void delete(long id) {
        reports.deleteById(id);
    }
}
