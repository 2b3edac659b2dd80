package shop;

import java.util.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class Outbox {
    @Autowired JobMapper mapper;

    public List<Job> claim() {
        List<Job> claimed = new ArrayList<>();
        for (Job job : mapper.findDue()) {
            if (mapper.markRunning(job.getId()) == 1) {
                claimed.add(job);
            }
        }
        return claimed;
    }

    public void complete(Job job, String label) {
        mapper.setLabel(job.getParcelId(), label);
        mapper.markDone(job.getId());
    }

    public void fail(Job job) {
        mapper.markFailed(job.getId());
    }

    public void releaseStuck() {
        mapper.releaseStuck();
    }

    public void cancel(long id) {
        mapper.cancel(id);
    }

    public void retry(long id) {
        mapper.retry(id);
    }

    public void relabel(long id, String label) {
        mapper.setLabel(id, label);
    }
}
