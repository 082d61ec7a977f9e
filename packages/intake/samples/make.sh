#!/bin/sh
# Writes the samples as counties' programs do. Needs GDAL's ogr2ogr, zip, and Python with openpyxl.
set -e
cd "$(dirname "$0")"
work=$(mktemp -d)
convert() {
  ogr2ogr "$@" parcels.csv -nln parcels -nlt POLYGON -oo AUTODETECT_TYPE=YES -oo KEEP_GEOM_COLUMNS=NO -s_srs EPSG:4269 -t_srs EPSG:2272
}
convert -lco ENCODING=CP1252 "$work/parcels.shp"
convert -lco SPATIAL_INDEX=NO -dim XYZ "$work/parcels.gpkg"
convert -lco COORDINATE_PRECISION=4 "$work/parcels.geojson"
rm -f ./*.zip
zip -qjX shapefile.zip "$work"/parcels.shp "$work"/parcels.shx "$work"/parcels.dbf "$work"/parcels.prj "$work"/parcels.cpg
zip -qjX geopackage.zip "$work/parcels.gpkg"
zip -qjX geojson.zip "$work/parcels.geojson"
python3 - owners.xlsx <<'PYTHON'
import datetime, sys, openpyxl
book = openpyxl.Workbook()
book.active.title = "About"
book.active.append(["Kept by the assessor"])
sheet = book.create_sheet("Owners")
day = datetime.date(2008, 11, 10)
for row in [["Owners of record"], [], ["Title No", "APN", "Owner", "Share", "Recorded", "Note"],
    [4711, 2022001, "Ana Moreau", "1/2", day], [4711, 2022001, "José Müller", "1/2", day],
    [4712, 2022002, "Ben Brook", 1, day, "#N/A"], [4713, 2022003, "Acme Farms, Inc.", 1, day],
    [4714, 2022004, "Cy Diaz", 1, day], [4715, 2022009, "Di Ash", 1, day]]:
    sheet.append(row)
for cell in sheet["B"][3:]:
    cell.number_format = "00\\-000\\-000"
book.save(sys.argv[1])
PYTHON
rm -r "$work"
