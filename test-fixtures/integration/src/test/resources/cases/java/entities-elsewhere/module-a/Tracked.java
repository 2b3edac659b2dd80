package cases.model;

import jakarta.persistence.Column;
import jakarta.persistence.MappedSuperclass;

@MappedSuperclass
public abstract class Tracked {

    @Column(name = "writer_epoch")
    protected long epoch;
}
