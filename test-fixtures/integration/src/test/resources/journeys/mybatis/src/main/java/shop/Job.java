package shop;

public class Job {
    private long id;
    private long parcelId;

    public long getId() { return id; }
    public void setId(long id) { this.id = id; }
    public long getParcelId() { return parcelId; }
    public void setParcelId(long parcelId) { this.parcelId = parcelId; }
}
