package shop;

/** Books a shipment with another service, which can take any time. */
public interface Carrier {
    String book(long parcel);
}
