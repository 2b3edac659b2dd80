package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLDelete;

// expect: MutableFencedEntity
@Entity @FencedTable class Whole { @Id long id; }

// expect: MutableFencedEntity
@Entity @DynamicUpdate(false) @FencedTable class SwitchedOff { @Id long id; }

// expect: MutableFencedEntity
@Entity @DynamicUpdate @FencedTable class Writable { @Id long id; long writerEpoch; }

// expect: MutableFencedEntity
@Entity @DynamicUpdate @FencedTable class AlwaysDirty { @Id long id; Size size; }

class Size implements java.io.Serializable { int width; }

// expect: UnfencedWrite
@SQLDelete(sql = "UPDATE reset SET gone = true, writer_epoch = 0 WHERE id = ?")
@Entity @DynamicUpdate @FencedTable class Reset { @Id long id; }

// Nothing would report a job that deletes this entity.
// expect: UnfencedWrite
@SQLDelete(sql = "UPDATE crate SET gone = true WHERE id = ?")
@Entity class Unfenced { @Id long id; }
