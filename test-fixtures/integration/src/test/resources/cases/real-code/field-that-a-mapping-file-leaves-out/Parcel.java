package example;

public class Parcel {
    long id;
    int weight;
    String from;
    String note;

    public String getSender() { return from; }
}
