import java.util.List;
import java.util.Optional;

interface Jobs {

    List<Job> claim();

    Optional<Job> find(long id);

    List<Job> all();

    void add(Job job);

    boolean finish(Job job);

    int finishAll(List<Job> jobs);
}
