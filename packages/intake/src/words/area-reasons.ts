/** The English words for an area that cannot be read. */
export const areaReasons = {
  "no-unit": "its area {0} has no unit; write one beside it",
  "unit-column": 'its area may have its unit in "{0}"',
  "unit-unsaid": '"{0}" does not say its unit',
  "unit-drawn": 'by the outlines, "{0}" is in {1}',
  "acres-or-ares": 'its area "{0}" may be in acres or ares; write "ac" or "ares"',
  "not-an-area": 'its area "{0}" is not a number of square meters, ares, hectares, acres or square feet',
  "area-unclear": 'its area "{0}" can be read in two ways',
  "area-mark": 'its area "{0}" is not a number with the decimal mark "{1}"; write the whole column alike',
  "area-parts": "its area seems to have several parts",
  "area-part": '"{0}" is not a part of an area in {1}; correct the cell',
  "areas-differ": 'its area {0} does not match "{1}"; correct it, or empty one of the two cells',
  "its-area": "the area of parcel {0}",
  "unit-fits": "{0} is read in {1}, which fits the outlines.",
};
